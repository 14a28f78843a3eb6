#pragma once

#include <QLayout>

namespace halab::app {

/// From left to right, and on in the next line where the width ends. Hidden widgets take no place.
class FlowLayout : public QLayout {
public:
    FlowLayout(QWidget* parent, int horizontalSpacing, int verticalSpacing);
    ~FlowLayout() override;

    /// Gives `parent` a layout with these margins, and returns a flow layout inside them. Its own margins have no effect.
    static FlowLayout* createWithMargins(QWidget* parent, int spacing, const QMargins& margins);

    /// The last one stands at the end of its line.
    void setLastAtEnd(bool atEnd) { m_isLastAtEnd = atEnd; }

    void addItem(QLayoutItem* item) override { m_items.append(item); }
    int count() const override { return int(m_items.size()); }
    QLayoutItem* itemAt(int index) const override { return m_items.value(index); }
    QLayoutItem* takeAt(int index) override { return index >= 0 && index < m_items.size() ? m_items.takeAt(index) : nullptr; }
    Qt::Orientations expandingDirections() const override { return {}; }
    /// It fixes its widget's height by the width that it was given. (A height by width would make that of the whole window
    /// depend on its width, and each layout of it slow.)
    bool hasHeightForWidth() const override { return false; }
    void setGeometry(const QRect& rect) override;
    QSize sizeHint() const override { return minimumSize(); }
    QSize minimumSize() const override;

private:
    /// The height that the lines need.
    int place(const QRect& rect) const;

    QList<QLayoutItem*> m_items;
    int m_horizontal, m_vertical;
    bool m_isLastAtEnd = false;
};

} // namespace halab::app
