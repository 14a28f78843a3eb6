#pragma once

class QStackedWidget;
class QWidget;

namespace halab::app {

class RunPanes;

/// A lab's page without a mouse: Tab goes as the eye goes, and F6 from pane to pane.
class PaneKeys {
public:
    /// `left` is the pane beside the picture.
    PaneKeys(RunPanes& run, QWidget& head, QStackedWidget& left);

    /// The order is made when it is needed, because panes change what they hold.
    void order() const;
    /// Gives a pane the keyboard. False: there is nothing to do in it.
    bool enter(QWidget* pane) const;
    /// From the pane that has the keyboard to another one.
    void cycle(int by) const;

private:
    RunPanes& m_run;
    QWidget& m_head;
    QStackedWidget& m_left;
};

} // namespace halab::app
