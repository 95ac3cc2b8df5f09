# shellcheck shell=bash
# Installs programs for .ci/run, unless they are installed already.

# Programs that do not come from Debian are kept here. Delete the folder to update them.
TOOLS=${XDG_CACHE_HOME:-$HOME/.cache}/sameview-ci
# Root runs some tests as another user, who cannot read its home folder.
[ "$(id -u)" != 0 ] || TOOLS=/var/cache/sameview-ci

# can_install MANAGER: whether this is CI, and it has that package manager.
can_install() { [ "${CI:-}" = true ] && command -v "$1" >/dev/null; }

# debian PACKAGE…: installs the packages that are missing.
debian() {
  local package missing=() as_root=
  for package; do
    [ "$(dpkg-query --show --showformat '${db:Status-Status}' "$package" 2>/dev/null)" = installed ] ||
      missing+=("$package")
  done
  [ ${#missing[@]} -gt 0 ] || return 0
  [ "$(id -u)" = 0 ] || as_root=sudo
  $as_root apt-get update --quiet
  $as_root apt-get install --yes --quiet --no-install-recommends "${missing[@]}"
}

# once NAME COMMAND…: prints the folder $TOOLS/NAME, which COMMAND… FOLDER creates the first time.
once() {
  local prefix=$TOOLS/$1
  shift
  if [ ! -e "$prefix/.complete" ]; then
    rm -rf "$prefix"
    mkdir -p "$TOOLS"
    "$@" "$prefix" >&2 || return
    touch "$prefix/.complete"
  fi
  echo "$prefix"
}

# conda_forge PACKAGE…: prints the folder of an environment with these packages.
conda_forge() {
  once "$(tr ' =' '_-' <<<"$*")" \
    micromamba create --quiet --yes --override-channels --channel conda-forge "$@" --prefix
}

# node_folder VERSION: prints a folder that has this Node as bin/node. conda-forge does not build
# every patch release, so an exact version comes from npm.
node_folder() {
  local package prefix
  case $1 in
    *.*.*)
      package=node-$(node -p "process.platform + '-' + process.arch")
      prefix=$(once "node-$1" npm install --silent --no-save "$package@$1" --prefix) || return
      echo "$prefix/node_modules/$package"
      ;;
    *) conda_forge "nodejs=$1" ;;
  esac
}
