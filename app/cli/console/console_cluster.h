#pragma once

// The unsaved work of a cluster in `halab run`. It saves the cluster, keeps a draft while there are unsaved changes,
// and restores the drafts that earlier runs of the same cluster have left behind.

#include "cli/console/command_set.h"
#include "common/drafts/draft_file.h"
#include "common/drafts/write_failure.h"

#include <QCborMap>
#include <QStringList>

#include <functional>
#include <map>
#include <memory>
#include <string>

namespace halab::exports {
struct ExportTarget;
}

namespace halab::app {

class ExportRequest;
class TemporaryLabFolder;

class ConsoleCluster {
public:
    /// `ownFolder` is the user's folder that `save` may update, or an empty string. `warn` prints a sentence.
    ConsoleCluster(const std::string& ownFolder, const std::function<void(const std::string&)>& warn);

    /// Takes the cluster of a new run as the saved state, unless the run is that of restoreOfferedDraft().
    void begin(const lab::Session& session);
    /// Writes the draft, or removes it if the cluster is in its saved state. Call it after each command.
    void updateDraft(const lab::Session& session);
    /// Runs the command `save [--replace] [FOLDER]`.
    CommandResponse save(const lab::Session& session, const std::string& arguments);
    /// Exports the cluster as it is now. If `folder` is the export that it was opened from, this saves it.
    CommandResponse exportTo(const lab::Session& session, const ExportRequest& request,
        const exports::ExportTarget* target, const std::string& folder);
    /// Drops the unsaved changes, and returns the lab folder with the saved state.
    std::string discardChanges();
    /// Returns true if a draft holds the unsaved changes of this run.
    bool hasDraft() const { return m_draft && !m_failures.isFailing(); }
    /// Returns true if this run has unsaved changes, and their draft could not be written.
    bool hasFailedDraft() const { return m_draft && m_failures.isFailing(); }

    /// Returns the sentence that offers the newest draft of an earlier run, or an empty string if there is none.
    std::string offerDraft();
    CommandResponse discardOfferedDraft();
    /// Takes over the offered draft, and returns the lab folder that the caller must open next. Once its nodes run, the
    /// caller calls restoreEdits().
    Result<std::string> restoreOfferedDraft();
    /// Writes the edited files of a restored draft to the nodes, and reloads these. Does nothing the second time.
    void restoreEdits(lab::Session& session);

private:
    Status claimOfferedDraft();
    void removeDraft();
    void setSavedFolder(const std::string& folder);
    QCborMap capture(const lab::Session& session) const;

    WriteFailureReporter m_failures;
    std::string m_origin; ///< The canonical lab folder of the first run, by which drafts are found again.
    std::string m_savedFolder; ///< Canonical, or empty if the cluster has no folder of the user's yet.
    std::string m_project; ///< The export that the cluster was opened from, or an empty string.
    std::map<std::string, std::string> m_projectFiles; ///< The lab files with the state that `m_project` has.
    QStringList m_savedDigests;
    std::map<std::string, std::string> m_savedFiles; ///< Empty after a restore, until the cluster is saved.
    std::unique_ptr<DraftFile> m_draft, m_offeredDraft;
    std::shared_ptr<TemporaryLabFolder> m_restoredFolder;
    bool m_isRestoring = false; ///< The draft is not written meanwhile, because that would drop its edits.
};

} // namespace halab::app
