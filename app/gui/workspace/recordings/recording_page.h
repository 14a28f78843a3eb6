#pragma once

// A recorded run: its time line with all views of a lab, to look at and not to change.

#include "drill/report.h"
#include "gui/session/lab_access.h"
#include "gui/workspace/recordings/guide_history.h"
#include "lab/recording/recording.h"

#include <QWidget>

#include <memory>

class QLabel;
class QPushButton;

namespace halab::app {

class RunHead;
class RunPanes;
class RunSummary;

class RecordingPage : public QWidget {
    Q_OBJECT

public:
    explicit RecordingPage(QWidget* parent = nullptr);
    ~RecordingPage() override;

    /// The error says what is wrong with the file; what was shown before stays.
    Status open(const QString& path);
    /// The run that is open shows this finding of a drill: it goes to where its story begins. `heading`: of the
    /// story, where it is not the program's own word.
    void showFinding(const lab::drill::Finding& finding, const QString& heading = {});
    /// Points and times beside those of another run of the same lab.
    void compareWith(const QString& path);
    void chooseOther();
    QString comparisonText() const { return m_comparison; }
    RunPanes* panes() const { return m_panes; }

    const QString& path() const { return m_path; }
    const lab::Recording* recording() const { return m_recording.get(); }

Q_SIGNALS:
    void backWanted();
    void themeWanted();
    void reportWanted();
    void goOnWanted(halab::Time moment); ///< of a run that can

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fillHead();
    void fill();
    void showMoment();
    void fitHead();
    void applyTheme();

    std::unique_ptr<lab::Recording> m_recording;
    GuideHistory m_guides;
    QString m_path, m_comparison;
    LabAccess m_nobody; ///< no lab runs behind these panes
    RunHead* m_head;
    RunSummary* m_summary = nullptr;
    RunPanes* m_panes = nullptr;
    QLabel* m_badge = nullptr;
    QPushButton* m_compare = nullptr;
};

} // namespace halab::app
