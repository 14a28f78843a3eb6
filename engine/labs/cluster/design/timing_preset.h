#pragma once

// The short intervals with which a lab runs, kept apart from the files and flags of its design.

#include "exercise/exercise.h"

#include <string>
#include <vector>

namespace halab::lab {

/// The entry of `timings` in lab.yaml with which a lab was loaded. It replaces a value only while the design still has
/// the value that it had then, so a value that the user has edited runs as it is written. A node that was added later
/// is treated like the first one of its kind.
class TimingPreset {
public:
    explicit TimingPreset(const Exercise& loaded);

    /// Returns true if the preset changed no file and no flag of the loaded nodes.
    bool isEmpty() const { return m_isEmpty; }
    /// Returns a node of the design as it runs. Its `originalFiles` stay those of the design.
    NodeSpec apply(NodeSpec node) const;
    /// Returns a running node as its author would have written it. Needed where students edit the running files.
    NodeSpec revert(NodeSpec node) const;
    /// Returns the `timings` section of lab.yaml, with one preset that has this one's effect on `nodes`.
    std::string toYaml(const std::vector<NodeSpec>& nodes) const;

private:
    std::string m_name;
    std::vector<NodeSpec> m_loaded;
    bool m_isEmpty;
};

/// Returns `current` with the changes by which `timed` differs from `original`, except where it has another value than
/// `original`.
std::string applyTiming(std::string current, const std::string& original, const std::string& timed);

/// Returns `current` without the changes by which `timed` differs from `original`, except where it has another value
/// than `timed`.
std::string revertTiming(std::string current, const std::string& original, const std::string& timed);

} // namespace halab::lab
