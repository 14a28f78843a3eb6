#pragma once

#include "common/progress/takeaway_card.h"

#include <QByteArray>
#include <QDialog>

namespace halab::app {

/// Returns `cards` as a PDF for printing, in the light theme.
QByteArray renderCardsAsPdf(const std::vector<TakeawayCard>& cards);

/// Shows all of the student's cards on one page, and saves them as a PDF. Deletes itself when it is closed.
class CardCollection : public QDialog {
    Q_OBJECT

public:
    CardCollection(std::vector<TakeawayCard> cards, QWidget* parent);

private:
    void saveAsPdf();

    std::vector<TakeawayCard> m_cards;
};

} // namespace halab::app
