#pragma once

// The left pane for the user's own cluster, in place of an exercise's guide. It has tiles for adding nodes, and lists
// the lint findings for the cluster's configuration.

#include "exercise/redesign.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/session/node_mark.h"

#include <QFrame>
#include <QTimer>

#include <optional>

class QGridLayout;
class QLabel;
class QPushButton;
class QScrollArea;
class QToolButton;
class QVBoxLayout;

namespace halab::app {

class FindingCard;
class LabController;
class WrapLabel;

class ClusterPanel : public QFrame {
    Q_OBJECT

public:
    explicit ClusterPanel(LabController& controller, QWidget* parent = nullptr);

    void begin(const ClusterStart& start);
    /// Returns to the original cluster, discarding all repairs. Call it when the cluster restarts.
    void beginAgain() { begin(ClusterStart(m_given)); }
    const ClusterStart& start() const { return m_start; }
    void showSnapshot(const lab::SnapshotPtr& snapshot);
    /// Focuses the tiles for adding nodes (Insert key).
    void focusTiles();
    /// Expands the next finding (+1, F8) or the previous one (-1, Shift+F8).
    void goToFinding(int by);
    const QList<FindingCard*>& findings() const { return m_cards; }
    /// Returns the server in the user's files that `node` represents, or nullptr if the node was created in HA Lab.
    const deploy::Server* ownServer(const std::string& node) const;

Q_SIGNALS:
    void addWanted(halab::lab::NodeKind kind);
    void redesignWanted(const halab::lab::Redesign& change);
    void openWanted();
    /// Asks the topology view to mark the nodes that have findings, and to draw the links that are missing.
    void marksWanted(const halab::app::NodeMarks& nodes, const std::vector<halab::lab::LinkView>& missing);
    void said(const QString& message);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeMissing();
    QWidget* makeTiles();
    QWidget* makeDesignButton();
    QWidget* makeFoot();
    void showMissing();
    void showFindings();
    void showCoverage();
    void showCounts();
    void addNotes();
    void lookSoon();
    void look();
    void light(const FindingCard* card);
    void moveTo(FindingCard* card);
    struct Mending;
    void mend(FindingCard* card);
    void finishMending(FindingCard* card, const Mending& mending);
    void showFile(const FindingCard* card);
    void dress();

    LabController& m_controller;
    ClusterStart m_given, m_start; ///< the cluster as it was started, and with later changes
    lab::SnapshotPtr m_snapshot;
    bool m_isFromFiles = false; ///< findings refer to the user's files; otherwise the running nodes are linted
    bool m_isRedesigned = false; ///< the design has changed since the cluster started
    std::optional<std::vector<deploy::lint::Finding>>
        m_placed; ///< about machines and zones; replace those from the files
    QTimer m_look;
    QList<QToolButton*> m_tiles;
    QWidget* m_tileBox = nullptr;
    QGridLayout* m_tileGrid = nullptr;
    QLabel* m_heading = nullptr;
    QList<QLabel*> m_chips; ///< counts of errors, warnings and hints
    QScrollArea* m_scroll = nullptr;
    QWidget* m_list = nullptr;
    QVBoxLayout* m_column = nullptr;
    QList<FindingCard*> m_cards; ///< errors first
    QPushButton* m_hints = nullptr; ///< hints are hidden until this is clicked
    WrapLabel* m_nothing = nullptr;
    WrapLabel* m_coverage = nullptr; ///< says which files were checked together, and which not at all
    WrapLabel* m_notes = nullptr;
    WrapLabel* m_foot = nullptr;
    QPushButton* m_open = nullptr;
    WrapLabel* m_missing = nullptr; ///< lists the referenced files that weren't opened
};

} // namespace halab::app
