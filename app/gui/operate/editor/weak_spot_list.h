#pragma once

#include <QWidget>

class QVBoxLayout;

namespace halab::app {

class WrapLabel;

/// Lists the weak spots in the left pane of a user's own cluster, each with "Watch it" and "Fix it".
class WeakSpotList : public QWidget {
    Q_OBJECT

public:
    struct Item {
        QString title; ///< The failure, such as "prometheus-1 is killed".
        QString text; ///< Its effect, and its cause once that is known.
        QString fix; ///< What "Fix it" does. Empty if there is no fix.

        bool operator==(const Item&) const = default;
    };

    explicit WeakSpotList(QWidget* parent);

    /// Sets the heading, and the line that says how many failures were tried. `role` is the heading's style.
    void setStatus(const QString& heading, const char* role, const QString& progress);
    void setItems(const QList<Item>& items);
    const QList<Item>& items() const { return m_items; }

Q_SIGNALS:
    void watchRequested(std::size_t spot);
    void fixRequested(std::size_t spot);

private:
    QWidget* makeCard(const Item& item, std::size_t spot);

    WrapLabel *m_heading, *m_progress;
    QVBoxLayout* m_column;
    QList<Item> m_items;
    QList<QWidget*> m_cards;
};

} // namespace halab::app
