# The compiler and the libraries for systems that lack them. run.sh, test.sh and install.sh create this environment
# when they need it (cmake/dependencies.sh). After a change, update the size that they announce.
name: halab
channels:
  - conda-forge
  - nodefaults
dependencies:
  - clangxx >=22
  - gxx >=16 # for its C++ library
  - cmake >=4.4
  - ninja
  - ccache
  - mold
  - pkg-config
  - qt6-main >=6.10 # includes the Wayland plugin
  - qt6-charts
  - libgl-devel
  - yaml-cpp
  - yaml
  - re2
  - zlib
  - libzip
  - zstd
  - libprotobuf
  - xxhash
  - snappy
  - libxcrypt
  - readline
  - tzdata
  # The tools of the quick test tier.
  - curl
  - openssl
  - unzip
