#pragma once

// The left pane of a cluster of one's own, where an exercise has its guide: further nodes, and what the linter says
// about the files that it was made from.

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
    /// The cluster starts anew, as it was given: nothing is mended.
    void beginAgain() { begin(ClusterStart(m_given)); }
    const ClusterStart& start() const { return m_start; }
    void showSnapshot(const lab::SnapshotPtr& snapshot);
    /// Insert: the keyboard goes to the tiles.
    void focusTiles();
    /// F8: unfolds the next finding, Shift+F8 the one before.
    void goToFinding(int by);
    const QList<FindingCard*>& findings() const { return m_cards; }
    /// What the user's own files say of a node; null where it was built here.
    const deploy::Server* ownServer(const std::string& node) const;

Q_SIGNALS:
    void addWanted(halab::lab::NodeKind kind);
    void redesignWanted(const halab::lab::Redesign& change);
    void openWanted(); ///< other files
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
    ClusterStart m_given, m_start; ///< as it began, and as it is now
    lab::SnapshotPtr m_snapshot;
    bool m_isFromFiles = false; ///< of the user; else what runs here is looked at
    bool m_isRedesigned = false; ///< since it began
    std::optional<std::vector<deploy::lint::Finding>>
        m_placed; ///< about machines and zones, in the place of the files'
    QTimer m_look;
    QList<QToolButton*> m_tiles;
    QWidget* m_tileBox = nullptr;
    QGridLayout* m_tileGrid = nullptr;
    QLabel* m_heading = nullptr;
    QList<QLabel*> m_chips; ///< errors, warnings, hints
    QScrollArea* m_scroll = nullptr;
    QWidget* m_list = nullptr;
    QVBoxLayout* m_column = nullptr;
    QList<FindingCard*> m_cards; ///< errors first
    QPushButton* m_hints = nullptr; ///< shows them: they are folded into one line
    WrapLabel* m_nothing = nullptr;
    WrapLabel* m_coverage = nullptr; ///< what was checked together, and what not at all
    WrapLabel* m_notes = nullptr;
    WrapLabel* m_foot = nullptr;
    QPushButton* m_open = nullptr;
    WrapLabel* m_missing = nullptr; ///< files that were left behind
};

} // namespace halab::app
