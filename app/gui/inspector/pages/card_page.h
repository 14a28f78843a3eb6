#pragma once

// Pages of the inspector that are a list of cards: made from what the node's public API answers, or from what the trace
// tells.

#include "gui/kit/widgets/card.h"
#include "gui/session/inspector_page.h"

#include <QByteArray>
#include <QList>

class QVBoxLayout;

namespace halab::json {
class Value;
}

namespace halab::app {

class CardList;
class LabAccess;

class CardPage : public InspectorPage {
    Q_OBJECT

public:
    explicit CardPage(QWidget* parent);

    CardList* cards() const { return m_cards; }

Q_SIGNALS:
    /// Why its notifications came, up to the one that was received at this time (RFC 3339).
    void storyWanted(const QString& group, const QString& receiver, const QString& received);

protected:
    /// In the past a card can be read and copied, and nothing else. `nothing` is said where there is no card.
    void showCards(const Inspected& what, QList<Card> cards, const QString& nothing);
    void say(const QString& text); ///< in the place of the cards
    /// A button of a card was pressed.
    virtual void trigger(const QString& card, const QString& action);
    QVBoxLayout* column() const { return m_column; }

private:
    QVBoxLayout* m_column;
    CardList* m_cards;
};

/// Why the node answers nothing now, and what helps; empty where it should answer.
QString whyMute(const Inspected& what);

/// Cards of an answer, JSON in, values out; times in them are the lab's.
using ToCards = QList<Card> (*)(const json::Value& answer, const lab::Snapshot& lab);

class AnswerPage : public CardPage {
    Q_OBJECT

public:
    /// `nothing` is said where the answer holds no card; %1 is the node.
    AnswerPage(LabAccess& controller, QByteArray target, ToCards toCards, QString nothing, QWidget* parent);

    void open(const Inspected& what) override;
    void show(const Inspected& what) override;

protected:
    LabAccess& controller() const { return m_controller; }
    QString node() const { return m_node; }

private:
    void showPast(const Inspected& what);

    LabAccess& m_controller;
    QByteArray m_target;
    ToCards m_toCards;
    QString m_nothing;
    QString m_node;
    quint64 m_view = 0; ///< counts what was looked at: an answer for another node or moment is dropped
};

class TracePage : public CardPage {
    Q_OBJECT

public:
    using Cards = QList<Card> (*)(const Inspected& what);

    TracePage(Cards cards, QString nothing, QWidget* parent);

    void show(const Inspected& what) override;

private:
    Cards m_toCards;
    QString m_nothing;
};

} // namespace halab::app
