#pragma once

class QStackedWidget;
class QWidget;

namespace halab::app {

class RunPanes;

/// Keyboard navigation on the lab page: Tab follows the visual order, and F6 moves between panes.
class PaneNavigator {
public:
    /// Sets up keyboard navigation across `header`, `left` and the panes of `run`. `left` is the pane to the left of
    /// the topology view.
    PaneNavigator(RunPanes& run, QWidget& header, QStackedWidget& left);

    /// Rebuilds the tab order. Call it just before moving the focus, because the panes' contents change.
    void updateTabOrder() const;
    /// Moves the focus into `pane`. Returns false if it has no focusable widget.
    bool focusPane(QWidget* pane) const;
    /// Moves the focus to the next (1) or previous (-1) pane.
    void cycle(int direction) const;

private:
    RunPanes& m_run;
    QWidget& m_header;
    QStackedWidget& m_left;
};

} // namespace halab::app
