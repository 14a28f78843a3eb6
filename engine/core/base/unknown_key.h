#pragma once

#include <string>

namespace halab {

/// A key in a server's configuration that none of the emulated releases knows. A newer release may support it.
struct UnknownKey {
    std::string name, file;
    int line = 0, column = 0;

    /// Formats the key with its location: "prometheus.yml:3: scrape_patience".
    std::string toString() const { return file + ":" + std::to_string(line) + ": " + name; }
    bool operator==(const UnknownKey&) const = default;
};

} // namespace halab
