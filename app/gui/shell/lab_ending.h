#pragma once

#include "common/progress/takeaway_card.h"

#include <QObject>
#include <QPointer>
#include <QScrollArea>

namespace halab::app {

class LabPanes;

/// Shows the card of a finished lab in place of the panes, while the guide shows the lab's result. Owned by LabPage.
class LabEnding : public QObject {
    Q_OBJECT

public:
    explicit LabEnding(LabPanes& panes);

    /// Sets the card of the current run, or removes it. A new card is not shown before setResultShown().
    void setCard(const std::optional<TakeawayCard>& card);
    bool hasCard() const { return m_page != nullptr; }
    /// Called when the guide shows the lab's result, or a step.
    void setResultShown(bool isShown);
    /// Uncovers the panes until the guide shows the result again.
    void close();

private:
    LabPanes& m_panes;
    QPointer<QScrollArea> m_page;
    bool m_isResultShown = false;
};

} // namespace halab::app
