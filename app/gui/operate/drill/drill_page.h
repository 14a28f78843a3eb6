#pragma once

// The page with the full table of a verdict. A drill injects failures into a simulated copy of the user's cluster, and
// checks guarantees
// ("promises") such as one notification per alert. The page shows the results and explains the violations. The cluster
// itself is paused meanwhile.

#include "gui/operate/verdict/async_drill_runner.h"

#include <QElapsedTimer>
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
class DrillDetailsView;
class ElidedLabel;
class RunHeaderBar;
class TabStrip;
class WrapLabel;

class DrillPage : public QWidget {
    Q_OBJECT

public:
    /// Updates the running cluster from the first configuration to the second. Returns false if it was left unchanged.
    using ClusterUpdater = std::function<bool(const drill::DrillCluster&, const drill::DrillCluster&)>;

    explicit DrillPage(QWidget* parent = nullptr);

    /// Starts a drill that simulates each possible failure, one at a time. `updateCluster` applies repairs to the
    /// original cluster. If it is empty, repairs affect only the drill's copy of the cluster. A complete result is kept
    /// if the files are the same as in the previous call.
    /// With `known`, the page shows that result instead, and offers to try more.
    void begin(const QString& title, verdict::DrillInput input, ClusterUpdater updateCluster = {},
        const DrillUpdate* known = nullptr);
    /// Cancels all background work.
    void cancel();
    void focusFirst();
    /// Sets the options for failure drills that start later. `options.simultaneousFailures` is ignored, because the
    /// page chooses that value.
    void setOptions(const drill::DrillOptions& options) { m_options = options; }

    const DrillUpdate& lastUpdate() const { return m_lastUpdate; }
    std::optional<std::size_t> selectedFinding() const; ///< index into the report's findings
    AsyncDrillRunner& runner() const { return *m_runner; }

Q_SIGNALS:
    void backRequested();
    void themeToggleRequested();
    void copyLinkRequested();
    /// Emitted when the recording for "Watch it" is ready.
    void recordingReady(const QByteArray& file, const halab::drill::DrillFinding& finding,
        const std::optional<halab::verdict::RootCause>& cause);

protected:
    bool focusNextPrevChild(bool next) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    /// The data needed to undo one configuration repair that was applied from the drill page.
    struct AppliedRepair {
        verdict::DrillInput previousInput;
        bool wasAppliedToCluster = false;
    };

    void buildHeader();
    QWidget* makeVerdict();
    QWidget* makeTable();
    QWidget* makeDetailsPane();
    QWidget* makeFooter();
    void connectSignals();
    void updateLayout();

    void start(int simultaneousFailures);
    void onDrillUpdate(const DrillUpdate& drillUpdate);
    void showDeliveries();
    void showProgress();
    void showSelection();
    void goToFinding(int direction);
    void recordSelectedFinding();
    void resetRecordingState();
    void applyRepair();
    void undoRepair();
    void showNote(const QString& text);

    AsyncDrillRunner* m_runner;
    drill::DrillOptions m_options;
    verdict::DrillInput m_input;
    /// The repairs that the user has applied, newest last. Serves as the undo stack.
    std::vector<AppliedRepair> m_repairs;
    ClusterUpdater m_updateCluster;
    DrillUpdate m_lastUpdate;
    /// Identifies the finding being shown. An ID is used because the indexes of findings change while the drill runs.
    std::string m_shownFindingId;
    /// True once the user has made a selection. Until then, the first finding is shown.
    bool m_hasUserSelection = false;
    bool m_isStopped = false;
    bool m_isResultBorrowed = false; ///< The result is that of the side panel, which tries less than this page.
    QElapsedTimer m_sinceStart;
    std::optional<drill::DrillFinding> m_findingBeingRecorded;

    RunHeaderBar* m_header;
    Announcer* m_announcer;
    ElidedLabel* m_runCountLabel = nullptr;
    QProgressBar* m_progress = nullptr;
    QPushButton* m_stopButton = nullptr;
    QLabel* m_simulatedBadge = nullptr;
    QFrame* m_verdictCard = nullptr;
    WrapLabel* m_headline = nullptr;
    WrapLabel* m_rows = nullptr;
    WrapLabel* m_caveats = nullptr;
    WrapLabel* m_deliveries = nullptr;
    WrapLabel* m_summary = nullptr;
    QWidget* m_noteBox = nullptr;
    WrapLabel* m_note = nullptr;
    QPushButton* m_undoButton = nullptr;
    TabStrip* m_tabs = nullptr;
    QWidget* m_tableBox = nullptr;
    DrillTable* m_table = nullptr;
    WrapLabel* m_legend = nullptr;
    QWidget* m_detailsPane = nullptr;
    DrillDetailsView* m_details = nullptr;
    QWidget* m_buttons = nullptr;
    QPushButton* m_watchButton = nullptr;
    QPushButton* m_fixButton = nullptr;
    QPushButton* m_nextFindingButton = nullptr;
    QPushButton* m_copyLinkButton = nullptr;
    QWidget* m_limitsBox = nullptr;
    ElidedLabel* m_notTriedLabel = nullptr;
    ElidedLabel* m_assumptionsLabel = nullptr;
    QPushButton* m_tryMoreButton = nullptr;
};

/// The ids of the page's tabs.
namespace drill_part {
inline constexpr QLatin1String table("table"), finding("finding"), alerts("alerts"), limits("limits");
} // namespace drill_part

} // namespace halab::app
