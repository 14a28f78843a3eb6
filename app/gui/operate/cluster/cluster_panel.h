#pragma once

// The overview in the side panel of a user's own cluster. Below the verdict, it lists the findings of `halab check`
// as advice, and checks again after each edit. For opened files, it checks those files with the edits patched in.

#include "gui/operate/cluster/cluster_start.h"
#include "gui/session/node_mark.h"

#include <QFrame>
#include <QTimer>

#include <optional>
#include <set>

class QLabel;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace halab::app {

class FindingCard;
class LabController;
class WrapLabel;

class ClusterPanel : public QFrame {
    Q_OBJECT

public:
    explicit ClusterPanel(LabController& controller, QWidget* parent = nullptr);

    void setCluster(const ClusterStart& start);
    /// Resets the panel to the cluster as it was started, discarding all repairs. Does not change the running nodes.
    /// Call it when the cluster restarts.
    void resetToOriginal() { setCluster(ClusterStart(m_original)); }
    const ClusterStart& start() const { return m_current; }
    void showSnapshot(const lab::SnapshotPtr& snapshot);
    void addSection(QWidget* section); ///< Places `section` above the findings.
    /// Adds a section below the scrolling part, where it does not move while the verdict grows.
    void addFixedSection(QWidget* section);
    /// Hides the findings of these rules, because the verdict already names them as causes.
    void setExplainedRules(std::set<std::string> rules);
    void setRunsFaster(bool runsFaster); ///< Says whether the lab shortens the intervals of the design.
    /// Returns the user's files as they were opened, or as a patch has left them. nullptr for another cluster.
    std::shared_ptr<OwnFiles> openedFiles() const { return m_isFromFiles ? m_original.files : nullptr; }
    /// Records that the user's files now have these texts.
    void setOpenedFiles(const std::shared_ptr<OwnFiles>& files) { m_original.files = m_current.files = files; }
    /// Expands the next finding (+1, F8) or the previous one (-1, Shift+F8).
    void goToFinding(int direction);
    const QList<FindingCard*>& findings() const { return m_cards; }

Q_SIGNALS:
    void openFilesRequested();
    void patchRequested();
    void pairRequested();
    /// Asks the topology view to mark the nodes of the hovered or expanded finding, and to draw its missing links.
    /// Empty arguments clear the marks.
    void marksRequested(const halab::app::NodeMarks& nodes, const std::vector<halab::lab::LinkView>& missing);
    void statusMessage(const QString& message);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QWidget* makeMissingFilesNote();
    QWidget* makeFooter();
    void showMissingFiles();
    void showFindings();
    void showCoverage();
    void showSeverityCounts();
    void addNotes();
    void scheduleLint();
    void lintDesign();
    void showCheckedFiles(const std::shared_ptr<OwnFiles>& files);
    void highlightFinding(const FindingCard* card);
    void selectFinding(FindingCard* card);
    struct PendingRepair;
    void repairFinding(FindingCard* card);
    void finishRepair(FindingCard* card, const PendingRepair& repair);
    void showFile(const FindingCard* card);
    void applyTheme();

    LabController& m_controller;
    ClusterStart m_original, m_current; ///< the cluster as it was started, and with later changes
    lab::SnapshotPtr m_snapshot;
    bool m_isFromFiles = false; ///< True if the cluster was opened from the user's files.
    /// The files to which the findings refer: the user's, if they can hold all edits, and otherwise those of the
    /// design.
    std::shared_ptr<OwnFiles> m_checked;
    std::set<std::string> m_explainedRules;
    int m_generation = 0; ///< Incremented by each edit, so that the result of an older check is dropped.
    QTimer m_lintTimer;
    WrapLabel* m_timingNote = nullptr;
    QList<QLabel*> m_severityChips; ///< counts of errors, warnings and hints
    QScrollArea* m_scroll = nullptr;
    QWidget* m_list = nullptr;
    QVBoxLayout* m_column = nullptr;
    QList<FindingCard*> m_cards; ///< One card for each lint finding, with errors first.
    /// The button that reveals the findings of severity "hint". Hints start hidden only if there are several of them
    /// and there are also more severe findings.
    QPushButton* m_showHintsButton = nullptr;
    WrapLabel* m_noFindingsLabel = nullptr;
    WrapLabel* m_coverage = nullptr; ///< Says which files were checked together, and what could not be checked.
    QPushButton* m_showNotesButton = nullptr;
    WrapLabel* m_notes = nullptr;
    QPushButton *m_openButton = nullptr, *m_patchButton = nullptr, *m_pairButton = nullptr;
    WrapLabel* m_missingFilesNote = nullptr; ///< lists the referenced files that weren't opened
};

} // namespace halab::app
