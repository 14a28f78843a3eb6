#pragma once

// The "Drill…" page. It tests every failure of a cluster against every promise, and explains each violation. The drill
// runs on a simulated copy while the cluster itself is paused.

#include "gui/operate/drill/drill_work.h"

#include <QWidget>

#include <functional>
#include <optional>
#include <vector>

class QFrame;
class QLabel;
class QProgressBar;
class QPushButton;

namespace halab::app {

class Announcer;
class DrillTable;
class DrillText;
class ElidedLabel;
class RunHead;
class TabStrip;
class WrapLabel;

class DrillPage : public QWidget {
    Q_OBJECT

public:
    /// Updates the running cluster from the first configuration to the second. Returns false if it was left unchanged.
    using Change = std::function<bool(const lab::drill::Cluster&, const lab::drill::Cluster&)>;

    explicit DrillPage(QWidget* parent = nullptr);

    /// Starts a drill of all single failures. Without `updateCluster`, repairs only affect the drill's copy.
    void begin(const QString& title, deploy::Subject subject, Change change = {});
    /// Cancels all background work.
    void leave();
    void focusFirst();
    /// Sets the options for later drills. The page overrides the number of simultaneous failures.
    void setOptions(const lab::drill::Options& options) { m_options = options; }

    const DrillNews& news() const { return m_news; }
    std::optional<std::size_t> chosenFinding() const; ///< index into the report's findings
    DrillWork& work() const { return *m_work; }

Q_SIGNALS:
    void backWanted();
    void themeWanted();
    void linkWanted();
    /// Emitted when the recording for "Watch it" is ready.
    void recordingMade(const QByteArray& file, const halab::lab::drill::Finding& finding);

protected:
    bool focusNextPrevChild(bool next) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    /// An entry of the undo stack.
    struct Repaired {
        deploy::Subject before;
        bool isInCluster = false;
    };

    void fillHead();
    QWidget* makeVerdict();
    QWidget* makeTable();
    QWidget* makeSide();
    QWidget* makeFoot();
    void connectParts();
    void arrange();

    void start(int failures);
    void take(const DrillNews& news);
    void showProgress();
    void showChosen();
    void goToFinding(int by);
    void watch();
    void endWatching();
    void fix();
    void undo();
    void say(const QString& text);

    DrillWork* m_work;
    lab::drill::Options m_options;
    deploy::Subject m_subject;
    std::vector<Repaired> m_repairs; ///< undo stack, newest last
    Change m_change;
    DrillNews m_news;
    std::string m_finding; ///< an id, because indexes change while the drill runs
    bool m_isChosen = false; ///< until then, the first finding is shown
    bool m_isStopped = false;
    std::optional<lab::drill::Finding> m_watched;

    RunHead* m_head;
    Announcer* m_announcer;
    ElidedLabel* m_runs = nullptr;
    QProgressBar* m_progress = nullptr;
    QPushButton* m_stop = nullptr;
    QLabel* m_badge = nullptr;
    QFrame* m_verdict = nullptr;
    WrapLabel* m_headline = nullptr;
    WrapLabel* m_summary = nullptr;
    QWidget* m_noteBox = nullptr;
    WrapLabel* m_note = nullptr;
    QPushButton* m_undo = nullptr;
    TabStrip* m_parts = nullptr;
    QWidget* m_tableBox = nullptr;
    DrillTable* m_table = nullptr;
    WrapLabel* m_legend = nullptr;
    QWidget* m_side = nullptr;
    DrillText* m_text = nullptr;
    QWidget* m_buttons = nullptr;
    QPushButton* m_watch = nullptr;
    QPushButton* m_fix = nullptr;
    QPushButton* m_next = nullptr;
    QPushButton* m_link = nullptr;
    QWidget* m_limits = nullptr;
    ElidedLabel* m_notTried = nullptr;
    ElidedLabel* m_assumed = nullptr;
    QPushButton* m_pairs = nullptr;
};

/// The ids of the page's tabs.
namespace drill_part {
inline constexpr QLatin1String table("table"), finding("finding"), limits("limits");
} // namespace drill_part

} // namespace halab::app
