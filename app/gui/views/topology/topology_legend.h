#pragma once

// The row below a lesson's topology view: a legend of its symbols and a button that replays the last action.

#include "gui/kit/theme/shapes.h"

#include <QWidget>

#include <vector>

class QToolButton;

namespace halab::app {

class TopologyView;

class TopologyLegend : public QWidget {
    Q_OBJECT

public:
    /// Creates the legend for `topologyView`. `parent` must contain both the topology view and the legend.
    TopologyLegend(const TopologyView& topologyView, QWidget* parent);

    /// Shows or hides the legend. It stays hidden regardless while the parent is too small.
    void setVisibleIfFits(bool visible);
    /// Leaves the row empty. It keeps its size, so that the picture does not move when the legend appears.
    void setBlank(bool isBlank);
    /// Shows or hides the replay button. The row keeps its size.
    void setReplayOffered(bool isOffered);

Q_SIGNALS:
    void replayRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    struct Entry {
        Glyph glyph;
        QString label;
    };

    /// Returns the entries for the symbols that can appear in this lab.
    std::vector<Entry> entries() const;
    void refresh();
    void applyTheme();

    const TopologyView& m_topologyView;
    QToolButton* m_replayButton;
    bool m_isVisibleIfFits = false, m_isBlank = false, m_isReplayOffered = false;
};

} // namespace halab::app
