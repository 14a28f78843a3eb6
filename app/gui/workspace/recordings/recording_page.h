#pragma once

// The page that shows a recorded run, read-only, with the timeline and all views of a lab.

#include "drill/report.h"
#include "gui/session/lab_access.h"
#include "gui/workspace/recordings/guide_history.h"
#include "lab/recording/recording.h"

#include <QWidget>

#include <memory>

class QLabel;
class QPushButton;

namespace halab::app {

class RunHeaderBar;
class RunPanes;
class RunSummary;
class StepTimelinePanel;

class RecordingPage : public QWidget {
    Q_OBJECT

public:
    explicit RecordingPage(QWidget* parent = nullptr);
    ~RecordingPage() override;

    /// Loads and shows a recording. On error, the previous recording stays open.
    Status open(const QString& path);
    /// Lists the events behind a drill finding, and moves the playhead to where those events begin. The open recording
    /// must be the run that demonstrates `finding`. A non-empty `heading` replaces the default title.
    void showFinding(const drill::DrillFinding& finding, const QString& heading = {});
    /// Shows the moment of the harm. Call it after showFinding().
    void goToViolation(const drill::DrillFinding& finding);
    void showCause(const QString& explanation);
    /// Shows this run's points and times beside those of another recording of the same lab.
    void compareWith(const QString& path);
    void chooseRecordingToCompare();
    /// Returns the HTML of the last comparison, or an empty string.
    QString comparisonText() const { return m_comparisonHtml; }
    RunPanes* panes() const { return m_panes; }

    const QString& path() const { return m_path; }
    const lab::Recording* recording() const { return m_recording.get(); }

Q_SIGNALS:
    void backRequested();
    void themeToggleRequested();
    void reportRequested();
    void branchRequested(halab::Time moment); ///< Asks to continue the recorded run live from `moment`.

protected:
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void buildHeader();
    void populatePanes();
    void showMoment();
    void togglePlayback();
    void adaptHeaderToWidth();
    void applyTheme();

    std::unique_ptr<lab::Recording> m_recording;
    GuideHistory m_guideHistory;
    QString m_path, m_comparisonHtml;
    /// A do-nothing LabAccess for the panes. They require one, but no lab is running while a recording is shown.
    LabAccess m_nullLabAccess;
    RunHeaderBar* m_header;
    RunSummary* m_summary = nullptr;
    StepTimelinePanel* m_timeline = nullptr;
    QPushButton* m_playButton = nullptr;
    Time m_playFrom = zeroTime, m_playUntil = zeroTime; ///< The part of the run that Play shows.
    RunPanes* m_panes = nullptr;
    QLabel* m_badge = nullptr;
    QPushButton* m_compareButton = nullptr;
};

} // namespace halab::app
