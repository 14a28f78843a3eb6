#pragma once

#include <string>

namespace halab {

/// A key of a server's file that no release knows here. A release that is newer than all of them may have it.
struct UnknownKey {
    std::string name, file;
    int line = 0, column = 0;

    /// "prometheus.yml:3: scrape_patience"
    std::string toString() const { return file + ":" + std::to_string(line) + ": " + name; }
    bool operator==(const UnknownKey&) const = default;
};

} // namespace halab
