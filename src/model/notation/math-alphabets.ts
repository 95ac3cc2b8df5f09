/* The Unicode alphabets of formulas. Pages need these, but not the patterns that read names. */

/** The letters of `\mathcal`, from A to Z. Unicode has some of them in another block. */
export const SCRIPT_LETTERS: readonly string[] = [...'𝒜ℬ𝒞𝒟ℰℱ𝒢ℋℐ𝒥𝒦ℒℳ𝒩𝒪𝒫𝒬ℛ𝒮𝒯𝒰𝒱𝒲𝒳𝒴𝒵'];

/** The characters of Unicode subscripts and superscripts, for use in a character class. */
export const SUBSCRIPTS = '₀-₋ₐₑₕᵢⱼₖₗₘₙₒᵣₛₜᵤᵥₓ';
export const SUPERSCRIPTS = '⁰¹²³⁴-⁻ᵃᵇᶜᵈᵉᶠᵍʰⁱʲᵏˡᵐⁿᵒʳˢᵗᵘᵛʷˣʸᶻ';
