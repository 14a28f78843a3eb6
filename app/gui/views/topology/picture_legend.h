#pragma once

// The row below a lesson's topology view: a legend of its symbols and a button that replays the last seconds.

#include "gui/kit/theme/shapes.h"

#include <QWidget>

#include <vector>

class QToolButton;

namespace halab::app {

class TopologyView;

class PictureLegend : public QWidget {
    Q_OBJECT

public:
    /// `parent` must contain both the topology view and the legend.
    PictureLegend(const TopologyView& picture, QWidget* parent);

    /// Shows or hides the legend. It stays hidden regardless while the parent is too small.
    void setWanted(bool isWanted);

Q_SIGNALS:
    void replayWanted();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    struct Sign {
        Glyph glyph;
        QString meaning;
    };

    /// Returns the entries for the symbols that can appear in this lab.
    std::vector<Sign> signs() const;
    void refresh();
    void applyTheme();

    const TopologyView& m_picture;
    QToolButton* m_replay;
    bool m_isWanted = false;
};

} // namespace halab::app
