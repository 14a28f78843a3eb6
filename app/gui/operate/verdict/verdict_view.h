#pragma once

// Shows a verdict: its sentence, a card for each problem, the rows, and how much was tried. Used by the side panel of a
// cluster and by the export page.

#include "drill/cluster_verdict.h"

#include <QWidget>

class QVBoxLayout;

namespace halab::app {

class VerdictRows;
class WrapLabel;

class VerdictView : public QWidget {
    Q_OBJECT

public:
    /// What the card of a problem offers. The default has no buttons.
    struct Actions {
        QString fix = {}; ///< What "Fix it" does. Empty if there is no fix.
        bool canWatch = false, canShowLine = false;

        bool operator==(const Actions&) const = default;
    };

    struct Card {
        drill::VerdictTone tone = drill::VerdictTone::Error;
        QString title, cause;
        QString advice; ///< Shown if there is no fix.
        Actions actions;

        bool operator==(const Card&) const = default;
    };

    explicit VerdictView(QWidget* parent);

    /// Shows `verdict`. `actions` is empty, or has an entry for each of its problems.
    void setVerdict(const drill::ClusterVerdict& verdict, const QList<Actions>& actions = {});
    const QList<Card>& cards() const { return m_cards; }

Q_SIGNALS:
    void fixRequested(std::size_t problem);
    void watchRequested(std::size_t problem);
    void lineRequested(std::size_t problem);

private:
    void setCards(const QList<Card>& cards);
    QWidget* makeCard(const Card& card, std::size_t problem);

    WrapLabel *m_sentence, *m_caveats, *m_scope;
    VerdictRows* m_rows;
    QVBoxLayout* m_column;
    QList<Card> m_cards;
    QList<QWidget*> m_cardWidgets;
};

} // namespace halab::app
