#pragma once

#include <QFrame>

class QPushButton;

namespace halab::app {

class LabController;
class RunPanes;
class WrapLabel;

/// Below the panes: why time stands still, and the button that lets it go on. It is there while the pane that says so
/// is out of sight, as behind the tabs of a phone.
class PauseBar : public QFrame {
    Q_OBJECT

public:
    PauseBar(LabController& controller, RunPanes& run, QWidget* page);

private:
    void tell();
    void goOn();

    LabController& m_controller;
    RunPanes& m_run;
    WrapLabel* m_sentence;
    QPushButton* m_goOn;
};

} // namespace halab::app
