#pragma once

// What `halab drill` prints, in the formats of `halab check`. Nothing in it depends on the machine or its clock, and
// the user's texts stay text.

#include "analysis/causes/drilled.h"

#include <map>
#include <string>
#include <string_view>

namespace halab::app {

struct DrillOutput {
    deploy::Drilled drilled;
    lab::drill::Options options = {};
    deploy::Place place = {}; ///< for a finding that has none of its own
    std::map<std::size_t, std::string> accepted = {}; ///< the team's reasons, by the place in Report::findings
    std::map<std::size_t, std::string> recordings = {}; ///< files, likewise
    bool isInterrupted = false;

    /// 0, 1 or 2. An interrupted drill that has found nothing is no pass.
    int exitCode() const;
    /// `format` is one of deploy::lint::formats.
    std::string printed(std::string_view format) const;
};

} // namespace halab::app
