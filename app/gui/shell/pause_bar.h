#pragma once

#include <QFrame>

#include <string>

class QPushButton;

namespace halab::app {

class LabController;
class RunPanes;
class WrapLabel;

/// A bar below the panes that says why the lab is paused and has a button to continue. The bar appears only if no
/// visible pane explains the pause, for example on a phone, where panes are behind tabs. It also leads to
/// a hidden guide when the last step is done, or any step of a lab that has a calm view.
class PauseBar : public QFrame {
    Q_OBJECT

public:
    PauseBar(LabController& controller, RunPanes& run, QWidget* page);

private:
    bool isFinished() const;
    /// Returns how many results the bar would have announced so far.
    int countResults() const;
    bool announcesResult() const;
    bool offersGuide() const;
    std::string describeState() const;
    void refresh();
    void onContinueClicked();

    LabController& m_controller;
    RunPanes& m_run;
    WrapLabel* m_reasonLabel;
    QPushButton* m_continueButton;
    int m_resultCount = 0; ///< countResults() at the last refresh().
    bool m_isResultUnseen = false; ///< True if the guide has been hidden ever since the latest result.
};

} // namespace halab::app
