#pragma once

// Keeps the card of each finished lab in the settings, and chooses the goal that the start page offers again.

#include "common/progress/takeaway_card.h"

#include <QDate>
#include <QString>
#include <QStringList>

namespace halab::app {

/// Stores `card` in place of the lab's earlier one. If `guide` has or offers a goal, the lab becomes a
/// candidate for chooseLabToReview().
void saveCard(
    const QString& labId, const TakeawayCard& card, const lab::GuideView& guide, QDate today = QDate::currentDate());
/// Returns the stored cards of these labs, in their order.
std::vector<TakeawayCard> loadCards(const QStringList& labIds);

/// Notes that the student has reached the lab's goal once more.
void noteReview(const QString& labId, QDate today = QDate::currentDate());
/// Returns the lab whose goal the student has not seen for the longest time, and at least since yesterday. Returns an
/// empty string if there is none, or if the student has already reviewed a goal today.
QString chooseLabToReview(const QStringList& labIds, QDate today = QDate::currentDate());

} // namespace halab::app
