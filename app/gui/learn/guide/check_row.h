#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

namespace halab::app {

class RowMark;
class ScoreBar;
class WrapLabel;

/// One check: its mark, its name, and its timing and result. The tooltip has its points.
class CheckRow : public QWidget {
    Q_OBJECT

public:
    explicit CheckRow(QWidget* parent = nullptr);
    void show(const lab::CheckView& check);

private:
    RowMark* m_mark = nullptr;
    WrapLabel* m_title = nullptr;
    WrapLabel* m_text = nullptr;
    ScoreBar* m_bar = nullptr;
};

} // namespace halab::app
