#pragma once

// Keeps a draft of the user's cluster while it has unsaved changes, and offers the drafts that earlier windows and
// terminals have left behind. It also carries the changes over to another runtime. A browser uses TabSessionStore
// instead.

#include "common/drafts/draft_file.h"
#include "common/drafts/write_failure.h"
#include "gui/kit/widgets/notice_strip.h"
#include "gui/shell/clusters/cluster_capture.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace halab::app {

class LabOpener;

class DesignDrafts : public NoticeStrip {
    Q_OBJECT

public:
    DesignDrafts(LabController& controller, LabPage& page, LabOpener& labs, QWidget* parent);

private:
    void showOffer();
    void showNotice(const QString& text, const QString& role);
    void restoreOffered();
    void discardOffered();
    bool claimOffered();
    void dropOffer();
    void offerAgain(std::unique_ptr<DraftFile> draft);
    void switchRuntime();
    /// Calls `open` with the cluster of `record`. Returns true if that has started it. Its edits follow once it runs.
    bool restore(const QCborMap& record, const std::function<void(const ClusterStart&)>& open);
    void onLabChanged();
    void restoreEdits();
    bool isEditing() const;
    void updateDraft();
    void writeDraft();
    void removeDraft();

    LabController& m_controller;
    LabPage& m_page;
    LabOpener& m_labs;
    ClusterCapture m_capture;
    QPushButton* m_restoreButton;
    QPushButton* m_discardButton;
    QPushButton* m_closeButton;
    std::vector<std::unique_ptr<DraftFile>> m_abandoned; ///< The first one is offered.
    std::unique_ptr<DraftFile> m_draft; ///< The draft of the open cluster, or nullptr.
    /// The progress of restoring a draft. The draft is not written meanwhile, because that would drop its edits.
    enum class RestorePhase { None, Opening, Starting, ApplyingEdits } m_restorePhase = RestorePhase::None;
    QCborMap m_record; ///< The latest record of the open cluster: written, or being restored.
    std::string m_nextRuntime; ///< Set while a switch of the runtime waits for the capture.
    WriteFailureReporter m_failures;
};

} // namespace halab::app
