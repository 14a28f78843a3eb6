#pragma once

// The flags that a node is started with. They are read at a start only, so a change waits for a restart.

#include "configuration/draft.h"
#include "configuration/flag_row.h"

#include <QWidget>

class QLabel;
class QPushButton;
class QScrollArea;
class QToolButton;
class QVBoxLayout;

namespace halab::app {

class FlagList : public QWidget {
    Q_OBJECT

public:
    explicit FlagList(QWidget* parent = nullptr);

    /// Another node. One without files shows its flags at once, also those that it was not given.
    void begin(lab::NodeKind kind, bool isAll);
    void show(const Draft& draft);
    QList<FlagText> flags() const;
    /// Opens the list, with this flag in sight if it is there.
    void goTo(const QString& name);
    QToolButton* fold() const { return m_fold; }
    const QList<FlagRow*>& rows() const { return m_rows; }
    QSize sizeHint() const override;

Q_SIGNALS:
    void edited();
    void startWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    FlagRow* addRow(const FlagText& flag);
    void rebuild(const QList<FlagText>& flags);
    void arrange();

    QMap<QString, FlagRow::Known> m_known; ///< all flags of the program
    bool m_isAll = false;
    int m_rowsHeight = 0; ///< of those that should be in sight
    QList<FlagRow*> m_rows;
    QToolButton* m_fold = nullptr;
    QLabel* m_changed = nullptr;
    QPushButton* m_add = nullptr;
    QScrollArea* m_area = nullptr;
    QWidget* m_inside = nullptr;
    QVBoxLayout* m_column = nullptr;
};

} // namespace halab::app
