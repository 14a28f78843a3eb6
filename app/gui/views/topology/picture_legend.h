#pragma once

// The row below the picture of a lesson: what its signs mean, and a button that plays the last seconds again.

#include "gui/kit/theme/shapes.h"

#include <QWidget>

#include <vector>

class QToolButton;

namespace halab::app {

class TopologyView;

class PictureLegend : public QWidget {
    Q_OBJECT

public:
    /// `parent` has the picture and the legend.
    PictureLegend(const TopologyView& picture, QWidget* parent);

    /// Even then it is left out where the picture needs the height.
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

    /// Those that can appear in this lab.
    std::vector<Sign> signs() const;
    void refresh();
    void applyTheme();

    const TopologyView& m_picture;
    QToolButton* m_replay;
    bool m_isWanted = false;
};

} // namespace halab::app
