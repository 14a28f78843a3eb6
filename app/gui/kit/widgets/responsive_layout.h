#pragma once

#include <QBoxLayout>

namespace halab::app {

/// Places sections side by side in a wide widget, and stacks them in a narrow one. The pages below the topology view
/// use it, because they are wide and short on a desktop, but narrow and tall on a phone.
class ResponsiveLayout : public QBoxLayout {
public:
    /// `wideFromEm` is the width of `parent`, in multiples of the font size, from which sections are side by side.
    ResponsiveLayout(QWidget* parent, double wideFromEm);

    /// Adds a section and returns its layout. `wideStretch` is its stretch factor while the sections are side by side,
    /// and `stackedStretch` while they are stacked.
    QVBoxLayout* addSection(int wideStretch, int stackedStretch);
    /// Returns the minimum size, with the width of the stacked arrangement so that the widget can shrink to it.
    QSize minimumSize() const override;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Stretch {
        int wide, stacked;
    };

    double m_wideFromEm;
    QList<Stretch> m_stretches;
};

} // namespace halab::app
