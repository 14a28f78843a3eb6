#pragma once

// The flags and the steps of an export, for `halab export` and for the command `export` of `halab run`.

#include "base/flags.h"
#include "common/output/export_update.h"
#include "verdict/export_trial.h"

#include <string>
#include <vector>

namespace halab::app {

struct WrittenExport {
    exports::ExportResult exported;
    bool hasOpenLosses = false; ///< Alerts may be lost, and the user has not accepted that.
    std::size_t writtenCount = 0;
    std::vector<std::string> summary = {}, warnings = {}; ///< Lines for the user.
};

class ExportRequest {
public:
    /// Adds all flags but those for the input, the target and the folder. This object must outlive `flags`.
    void registerFlags(Flags& flags);
    /// Returns the options that the parsed flags select, or an error that names the wrong flag.
    Result<exports::ExportOptions> options() const;
    bool mayReplace() const { return m_mayReplace; }
    void allowReplacing() { m_mayReplace = true; }
    /// Exports `input`, tries the files, and writes them to `folder`. See prepareExport() for `target`.
    Result<WrittenExport> write(const ExportInput& input, const exports::ExportTarget* target,
        const std::string& folder, const verdict::TrialProgress& progress = {}) const;

private:
    exports::ExportOptions m_options;
    std::string m_timing = "production", m_onConflict = "stop", m_prometheusRelease, m_alertmanagerRelease,
                m_debianRelease;
    bool m_mayReplace = false, m_wantsTrial = true, m_acceptsLosses = false;
};

} // namespace halab::app
