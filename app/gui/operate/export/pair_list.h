#pragma once

#include <QListWidget>

namespace halab::app {

/// A list whose rows have a main text on the left and a muted detail on the right. It has no scroll bar, and is as tall
/// as its rows.
class PairList : public QListWidget {
    Q_OBJECT

public:
    explicit PairList(const QString& accessibleName, QWidget* parent = nullptr);

    struct Row {
        QString id; ///< Identifies the row. An empty ID marks a heading, which can't be selected.
        QString text, detail;
        /// The indentation level.
        int depth = 0;
        bool isAlarming = false; ///< Shows the detail in red.

        bool operator==(const Row&) const = default;
    };
    /// Replaces the rows. Preserves the selection if that row still exists, and otherwise selects the first.
    void show(const QList<Row>& rows);
    /// Lets the list have no selection, which an empty ID then stands for. It scrolls beyond `visibleRowsMax` rows.
    void setOptional(int visibleRowsMax);
    QString currentId() const;
    void setCurrent(const QString& id);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {60, sizeHint().height()}; }

Q_SIGNALS:
    void selectedByUser(const QString& id);

private:
    QList<Row> m_rows;
    int m_visibleRowsMax = 0; ///< 0 unless setOptional() was called.
    bool m_isPopulating = false;
};

} // namespace halab::app
