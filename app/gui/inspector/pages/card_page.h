#pragma once

// Inspector pages that show a list of cards, built from a node's API response or from the trace.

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
    /// Requests an explanation of the group's notifications, up to the one that arrived at `received` (RFC 3339).
    void storyWanted(const QString& group, const QString& receiver, const QString& received);

protected:
    /// Shows `cards`, or `emptyText` if there are none. For a past moment or a read-only cluster, removes all actions
    /// except copying and explaining.
    void showCards(const Inspected& what, QList<Card> cards, const QString& nothing);
    void say(const QString& text); ///< Shows `text` instead of the cards.
    /// Called when a card's button is pressed. `card` is the card's key.
    virtual void trigger(const QString& card, const QString& action);
    QVBoxLayout* column() const { return m_column; }

private:
    QVBoxLayout* m_column;
    CardList* m_cards;
};

/// Returns why the node cannot respond and what to do about it, or an empty string if it should respond.
QString whyMute(const Inspected& what);

/// Converts a JSON API response to cards, with times shown as lab time.
using ToCards = QList<Card> (*)(const json::Value& answer, const lab::Snapshot& lab);

/// A page that requests one API path from the node and shows the response as cards.
class AnswerPage : public CardPage {
    Q_OBJECT

public:
    /// `emptyText` is shown if the response yields no cards; %1 in it is replaced by the node name.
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
    quint64 m_view = 0; ///< Incremented when the node or moment changes, so that stale responses are dropped.
};

/// A page whose cards are built from the trace.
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
