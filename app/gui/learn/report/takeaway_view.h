#pragma once

#include "common/progress/takeaway_card.h"

#include <QFrame>

class QBoxLayout;

namespace halab::app {

/// Shows the card of one lab, at the end of the lab and in the student's collection.
class TakeawayView : public QFrame {
    Q_OBJECT

public:
    /// `heading` stands above the card's sentence.
    TakeawayView(const TakeawayCard& card, const QString& heading, QWidget* parent);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QBoxLayout* m_runs; ///< Side by side if there is room.
};

} // namespace halab::app
