# Reads the commands that `ninja -n -v` prints, and prints "OBJECT WORK" for each that compiles a file. WORK is
# proportional to the expected compile time. The constants were fitted to the .ninja_log of the preset `quick`.

BEGIN {
    startupWork = 15000 # reading the headers, in bytes of source code
    precompiledHeaderWork = 150000
    optimizationFactor = 1.5
}

# Returns the bytes of a source file. A unity source also counts the sources that it includes.
function sourceBytes(file,    bytes, line, parts) {
    while ((getline line <file) > 0)
        if (split(line, parts, "\"") == 3 && parts[1] == "#include " && parts[2] ~ /^\/.*\.cpp$/)
            bytes += sourceBytes(parts[2])
        else
            bytes += length(line)
    close(file)
    return bytes
}

$(NF - 1) == "-c" && $(NF - 3) == "-o" {
    print $(NF - 2), ($(NF - 2) ~ /\.pch$/ ? precompiledHeaderWork : startupWork) + \
        sourceBytes($NF) * (/ -O[1-3s] / ? optimizationFactor : 1)
}
