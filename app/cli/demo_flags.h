#pragma once

// The part of `halab run` that shows a lab, several labs or a track to an audience.

#include "base/flags.h"
#include "lab/session.h"

#include <string>
#include <vector>

namespace halab::app {

/// The flags --demo, --slides, --notes and --present.
class DemoFlags {
public:
    void registerFlags(Flags& flags);
    /// Returns true if any of the three outputs is requested.
    bool isSet() const { return m_narrates || m_presents || !m_slidesPath.empty(); }
    /// Returns an error if the flags conflict, or if the slides cannot be written or would replace one of `inputs`.
    Status validate(const std::vector<std::string>& inputs, const lab::SessionOptions& options) const;
    /// Produces the outputs for `names`, as planNamedTalk() takes them, and returns the exit code. For slides and for
    /// presenting, halab-window replaces this process.
    int run(const std::vector<std::string>& names, const lab::SessionOptions& options, const std::string& language,
        bool skipsIdleTime) const;

private:
    bool m_narrates = false, m_presents = false, m_hasNotes = false;
    std::string m_slidesPath;
};

} // namespace halab::app
