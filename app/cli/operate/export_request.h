#pragma once

// The flags and the steps of an export, for `halab export` and for the command `export` of `halab run`.

#include "base/flags.h"
#include "common/output/export_folder.h"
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

struct ExportInput {
    deploy::Deployment deployment;
    std::map<std::string, std::string> designFiles = {}; ///< See ExportOptions::designFiles.
    std::string project = {}; ///< The export that holds the design, if there is one.
};

class ExportRequest {
public:
    /// Adds all flags but those for the input, the target and the folder. This object must outlive `flags`.
    void registerFlags(Flags& flags);
    /// Returns the options that the parsed flags select, or an error that names the wrong flag.
    Result<exports::ExportOptions> options() const;
    bool mayReplace() const { return m_mayReplace; }
    /// Exports `input`, tries the files, and writes them to `folder`. If that is the input's project, its last settings
    /// apply where no flag is given. `target` may be nullptr for that of the project, or else the default one.
    Result<WrittenExport> write(const ExportInput& input, const exports::ExportTarget* target,
        const std::string& folder, const verdict::TrialProgress& progress = {}) const;

private:
    exports::ExportOptions m_options;
    std::string m_timing = "production", m_onConflict = "stop", m_prometheusRelease, m_alertmanagerRelease,
                m_debianRelease;
    bool m_mayReplace = false, m_wantsTrial = true, m_acceptsLosses = false;
};

} // namespace halab::app
