#pragma once

#include <QListWidget>

namespace halab::app {

/// A list whose rows have a word at the left, which counts, and a few at the right that say more. Without a scroll bar
/// of its own: as high as its rows.
class PairList : public QListWidget {
    Q_OBJECT

public:
    explicit PairList(const QString& accessibleName, QWidget* parent = nullptr);

    struct Row {
        QString id; ///< empty: a heading, which cannot be chosen
        QString text, more;
        int depth = 0;

        bool operator==(const Row&) const = default;
    };
    /// The chosen row stays if it is still there; else the first is chosen.
    void show(const QList<Row>& rows);
    QString current() const;
    void setCurrent(const QString& id);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {60, sizeHint().height()}; }

Q_SIGNALS:
    void chosen(const QString& id); ///< by the user

private:
    QList<Row> m_rows;
    bool m_isFilling = false;
};

} // namespace halab::app
