#pragma once

// Exposes the items of a custom-painted view to screen readers as a list. Each item is bound to an index and describes
// whatever the view currently has at that index.

#include <QAccessibleWidget>

#include <memory>
#include <vector>

namespace halab::app {

/// One item of an AccessibleList. Subclasses implement isValid(), text() and rect().
template <class View> class AccessibleItem : public QAccessibleInterface {
public:
    AccessibleItem(View* view, int index)
        : m_view(view)
        , m_index(index)
    {
    }

    QObject* object() const override { return nullptr; }
    QAccessibleInterface* parent() const override { return QAccessible::queryAccessibleInterface(m_view); }
    QAccessibleInterface* child(int) const override { return nullptr; }
    QAccessibleInterface* childAt(int, int) const override { return nullptr; }
    int childCount() const override { return 0; }
    int indexOfChild(const QAccessibleInterface*) const override { return -1; }
    QAccessible::Role role() const override { return QAccessible::ListItem; }
    void setText(QAccessible::Text, const QString&) override { }

    QAccessible::State state() const override
    {
        QAccessible::State state;
        state.selectable = state.focusable = true;
        state.invalid = !isValid();
        return state;
    }

protected:
    View* view() const { return m_view; }
    int itemIndex() const { return m_index; }

private:
    View* m_view;
    int m_index;
};

/// Exposes a widget of type `View` to screen readers as a list of `Item` elements. `Item::countIn(view)` must return
/// the number of items.
template <class View, class Item> class AccessibleList : public QAccessibleWidget {
public:
    explicit AccessibleList(View* view)
        : QAccessibleWidget(view, QAccessible::List)
    {
    }

    ~AccessibleList() override
    {
        for (const auto id : m_items)
            QAccessible::deleteAccessibleInterface(id);
    }

    int childCount() const override { return Item::countIn(*view()); }

    QAccessibleInterface* child(int index) const override
    {
        if (index < 0 || index >= childCount())
            return nullptr;
        while (int(m_items.size()) <= index) {
            auto item = std::make_unique<Item>(view(), int(m_items.size()));
            m_items.push_back(QAccessible::registerAccessibleInterface(item.release())); // Qt takes ownership
        }
        return QAccessible::accessibleInterface(m_items[std::size_t(index)]);
    }

    int indexOfChild(const QAccessibleInterface* child) const override
    {
        for (std::size_t i = 0; i < m_items.size(); ++i)
            if (QAccessible::accessibleInterface(m_items[i]) == child)
                return int(i);
        return -1;
    }

    /// Registers the accessibility factory for `View`. Call it before the first such view is queried.
    static void install()
    {
        static const bool isInstalled = (QAccessible::installFactory(createInterface), true);
        Q_UNUSED(isInstalled);
    }

private:
    static QAccessibleInterface* createInterface(const QString&, QObject* object)
    {
        auto* view = qobject_cast<View*>(object);
        return view ? new AccessibleList(view) : nullptr;
    }

    View* view() const { return static_cast<View*>(widget()); }

    /// The accessibility IDs of the list's items. child() creates the items on demand.
    mutable std::vector<QAccessible::Id> m_items;
};

} // namespace halab::app
