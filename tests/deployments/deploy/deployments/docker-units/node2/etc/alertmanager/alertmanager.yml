route: {receiver: x}
receivers: [{name: x, webhook_configs: [{url: 'https://x.example.com/a'}]}]
