#pragma once

// The left pane for the user's own cluster, in place of an exercise's guide. It has tiles for adding nodes, and lists
// the lint findings for the cluster's configuration.

#include "gui/operate/cluster/cluster_start.h"
#include "gui/session/node_mark.h"

#include <QFrame>
#include <QTimer>

#include <optional>

class QLabel;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace halab::app {

class DesignPalette;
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
    DesignPalette& designPalette() const { return *m_palette; }
    /// Expands the next finding (+1, F8) or the previous one (-1, Shift+F8).
    void goToFinding(int direction);
    const QList<FindingCard*>& findings() const { return m_cards; }

Q_SIGNALS:
    void openFilesRequested();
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
    void lintRunningCluster();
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
    /// True if the findings refer to the user's files. If false, the running nodes are linted instead.
    bool m_isFromFiles = false;
    bool m_isRedesigned = false; ///< True if the machines or zones have been edited since the cluster started.
    /// The running cluster's findings about machines and zones. If set, they replace the placement findings from the
    /// user's files.
    std::optional<std::vector<lint::CheckFinding>> m_placementFindings;
    QTimer m_lintTimer;
    DesignPalette* m_palette = nullptr;
    WrapLabel* m_timingNote = nullptr;
    QLabel* m_heading = nullptr;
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
    WrapLabel* m_footerLabel = nullptr;
    QPushButton* m_openButton = nullptr;
    WrapLabel* m_missingFilesNote = nullptr; ///< lists the referenced files that weren't opened
};

} // namespace halab::app
