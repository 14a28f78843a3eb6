#pragma once

// A row of tabs; those that do not fit wait behind "More". Arrow keys move between them.

#include <QList>
#include <QWidget>

class QHBoxLayout;
class QMenu;
class QToolButton;

namespace halab::app {

class TabStrip : public QWidget {
    Q_OBJECT

public:
    struct Tab {
        QString id;
        QString title;
        QString about = {}; ///< a sentence for who wonders
        bool operator==(const Tab&) const = default;
    };

    enum class Look {
        Tabs, ///< underlined: pages of a panel
        Segments, ///< in a frame: kinds of the same page
    };

    explicit TabStrip(QWidget* parent = nullptr, Look look = Look::Tabs);

    /// Keeps the current tab where it is still there; otherwise the first becomes current.
    void setTabs(const QList<Tab>& tabs);
    /// Like setTabs(), but keeps the buttons, and with them the focus, if only titles have changed.
    void updateTabs(const QList<Tab>& tabs);
    /// "Alerts" → "Alerts 1".
    void setTitle(const QString& id, const QString& title);
    void setCurrent(const QString& id);
    /// Is in sight as well as the current one; empty: none.
    void setWanted(const QString& id);
    /// Segments are parted only where they need more than this.
    void setRoom(int width);
    const QList<Tab>& tabs() const { return m_tabs; }
    QString current() const { return m_current; }
    QToolButton* button(const QString& id) const;

    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void currentChanged(const QString& id);
    void clicked(const QString& id); ///< the current one, too
    void doubleClicked(const QString& id);

protected:
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void fit();
    void showTabsThatFit();
    void step(int by);

    Look m_look;
    QList<Tab> m_tabs;
    QList<QToolButton*> m_buttons;
    QString m_current, m_wanted;
    bool m_isFitting = false;
    QHBoxLayout* m_row = nullptr;
    QToolButton* m_more = nullptr;
    QMenu* m_menu = nullptr;
};

} // namespace halab::app
