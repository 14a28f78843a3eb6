#pragma once

#include "gui/inspector/pages/card_page.h"

namespace halab::app {

/// The inspector page with an Alertmanager's decision for each alert group, and its cluster position, which determines
/// its peer wait.
class DecisionsPage : public CardPage {
    Q_OBJECT

public:
    DecisionsPage(LabAccess&, QWidget* parent);

    void show(const Inspected& what) override;
    void follow(const Inspected& what) override { show(what); } // Keeps the countdowns current.
};

} // namespace halab::app
